/** The routes of single sign-on, which need no login. */
@NullMarked
package io.parley.api.oidc;

import org.jspecify.annotations.NullMarked;
