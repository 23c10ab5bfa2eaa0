/** The routes of erasures, whose results name the views and statements that they affect. */
@NullMarked
package io.parley.app.erasure.http;

import org.jspecify.annotations.NullMarked;
