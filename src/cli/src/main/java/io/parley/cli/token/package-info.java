/** The command for API tokens and customers' links. */
@NullMarked
package io.parley.cli.token;

import org.jspecify.annotations.NullMarked;
