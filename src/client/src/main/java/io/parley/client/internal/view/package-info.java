/** Builds the queries of views, and reads their pages and values. */
@NullMarked
package io.parley.client.internal.view;

import org.jspecify.annotations.NullMarked;
