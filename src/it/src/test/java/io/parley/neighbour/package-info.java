/**
 * An ordinary application that a test deploys beside Parley. It names no datasource, no executor
 * and no time-out, so it gets the server's defaults.
 */
package io.parley.neighbour;
