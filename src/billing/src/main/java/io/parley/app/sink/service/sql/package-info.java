/** Writes entries into a table, in one transaction with the sink's cursor (I26). */
@NullMarked
package io.parley.app.sink.service.sql;

import org.jspecify.annotations.NullMarked;
