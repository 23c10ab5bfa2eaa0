/** The routes of signed heads, tiles and receipts. Only the resources use servlets. */
@NullMarked
package io.parley.api.tlog;

import org.jspecify.annotations.NullMarked;
