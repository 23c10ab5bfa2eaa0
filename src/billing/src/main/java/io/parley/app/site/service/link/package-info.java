/** A site: its link to headquarters. */
@NullMarked
package io.parley.app.site.service.link;

import org.jspecify.annotations.NullMarked;
