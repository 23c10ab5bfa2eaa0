/** Several writes in one request, over HTTP and through the local EJB. */
@NullMarked
package io.parley.api.batch;

import org.jspecify.annotations.NullMarked;
