/** The routes of periods and their statements. */
@NullMarked
package io.parley.api.statement;

import org.jspecify.annotations.NullMarked;
