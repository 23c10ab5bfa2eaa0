/** The administration of sites at headquarters, and of a site's own link. */
@NullMarked
package io.parley.api.site;

import org.jspecify.annotations.NullMarked;
