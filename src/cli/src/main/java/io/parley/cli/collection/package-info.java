/** The commands for sets and maps. */
@NullMarked
package io.parley.cli.collection;

import org.jspecify.annotations.NullMarked;
