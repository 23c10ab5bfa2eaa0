/** The routes that administer sites and links, and those that sites call at their headquarters. */
@NullMarked
package io.parley.app.site.http;

import org.jspecify.annotations.NullMarked;
