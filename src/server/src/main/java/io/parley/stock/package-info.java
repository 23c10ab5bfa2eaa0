/**
 * Deployment on a server that is not configured for Parley. WildFly gets an embedded H2 database,
 * and Payara logs the command to run. Only the servers call these classes.
 */
@NullMarked
package io.parley.stock;

import org.jspecify.annotations.NullMarked;
