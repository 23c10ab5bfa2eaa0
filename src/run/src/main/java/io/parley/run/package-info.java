/**
 * The launcher, which starts, watches and stops application servers on this machine. It is plain
 * Java, and is not part of the WAR.
 */
@NullMarked
package io.parley.run;

import org.jspecify.annotations.NullMarked;
