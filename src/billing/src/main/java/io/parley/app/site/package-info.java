/** The rules, secrets, pages and proofs of the link between a site and its headquarters. */
@NullMarked
package io.parley.app.site;

import org.jspecify.annotations.NullMarked;
