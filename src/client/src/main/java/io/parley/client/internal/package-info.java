/** What the client's packages share. Applications must not use it. */
@NullMarked
package io.parley.client.internal;

import org.jspecify.annotations.NullMarked;
