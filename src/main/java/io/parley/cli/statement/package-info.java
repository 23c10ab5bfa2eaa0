/** Checks a customer's statement file, and recomputes whole statements from signed logs. */
@NullMarked
package io.parley.cli.statement;

import org.jspecify.annotations.NullMarked;
