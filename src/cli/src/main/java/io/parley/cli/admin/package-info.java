/** The commands that show and administer a node. */
@NullMarked
package io.parley.cli.admin;

import org.jspecify.annotations.NullMarked;
