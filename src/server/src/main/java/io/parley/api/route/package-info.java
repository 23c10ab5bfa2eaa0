/** The route table, and the context that accompanies a request. */
@NullMarked
package io.parley.api.route;

import org.jspecify.annotations.NullMarked;
