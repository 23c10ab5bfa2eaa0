/** Builds responses, and sends those that wait for a commit or for peers. */
@NullMarked
package io.parley.api.response;

import org.jspecify.annotations.NullMarked;
