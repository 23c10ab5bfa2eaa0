/** The routes that issue, list and revoke tokens. */
@NullMarked
package io.parley.api.token;

import org.jspecify.annotations.NullMarked;
