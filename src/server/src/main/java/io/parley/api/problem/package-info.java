/** What can be wrong with a call, and how its caller is told (RFC 9457). */
@NullMarked
package io.parley.api.problem;

import org.jspecify.annotations.NullMarked;
