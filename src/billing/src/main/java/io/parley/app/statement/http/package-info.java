/** The routes of periods and their statements. */
@NullMarked
package io.parley.app.statement.http;

import org.jspecify.annotations.NullMarked;
