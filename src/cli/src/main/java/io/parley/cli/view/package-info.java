/** The commands that define and query views. */
@NullMarked
package io.parley.cli.view;

import org.jspecify.annotations.NullMarked;
