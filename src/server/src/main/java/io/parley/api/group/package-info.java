/** The routes of consumer groups. Only the resources use servlets. */
@NullMarked
package io.parley.api.group;

import org.jspecify.annotations.NullMarked;
