/**
 * Starts a cluster of servers on this machine and ends it. Plain Java, uses nothing else of Parley
 * and is not part of the WAR.
 */
@NullMarked
package io.parley.run;

import org.jspecify.annotations.NullMarked;
