/** Closes the periods of views, and reads their statements. */
@NullMarked
package io.parley.app.statement.service;

import org.jspecify.annotations.NullMarked;
