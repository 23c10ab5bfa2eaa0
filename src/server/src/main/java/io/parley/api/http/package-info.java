/** Parses a request's headers, path, query and body strictly by the RFCs. */
@NullMarked
package io.parley.api.http;

import org.jspecify.annotations.NullMarked;
