/**
 * The command line, {@code java -jar parley-cli.jar}. It is not in the WAR.
 *
 * <p>A command is a class that {@link io.parley.cli.Main} lists. One that calls a node's API
 * extends {@code NodeCommand}. May use the core, {@code text}, {@code verify}, picocli and Gson.
 */
@NullMarked
package io.parley.cli;

import org.jspecify.annotations.NullMarked;
