/**
 * Who may call the API: users with passwords, bearer tokens, roles, and what each role may do.
 * Plain Java and Nimbus JOSE+JWT; knows nothing of HTTP servers or databases.
 */
@NullMarked
package io.parley.access;

import org.jspecify.annotations.NullMarked;
