/** Spring Session's repository. */
@NullMarked
package io.parley.spring.internal.session;

import org.jspecify.annotations.NullMarked;
