/** The tokens that Parley issues: API tokens, customers' links, and sessions of single sign-on. */
@NullMarked
package io.parley.node.token;

import org.jspecify.annotations.NullMarked;
