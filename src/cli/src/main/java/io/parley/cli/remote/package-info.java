/** Calls a node's HTTP API for the commands. */
@NullMarked
package io.parley.cli.remote;

import org.jspecify.annotations.NullMarked;
