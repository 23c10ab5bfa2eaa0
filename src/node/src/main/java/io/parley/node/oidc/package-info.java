/** Identifies the page's users at an OpenID Connect provider, and maps their groups to roles. */
@NullMarked
package io.parley.node.oidc;

import org.jspecify.annotations.NullMarked;
