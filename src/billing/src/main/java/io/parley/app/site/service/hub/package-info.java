/** Headquarters: its sites, and what it responds to them. */
@NullMarked
package io.parley.app.site.service.hub;

import org.jspecify.annotations.NullMarked;
