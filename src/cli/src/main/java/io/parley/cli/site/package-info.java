/** The commands for sites at headquarters, and for the link at a site. */
@NullMarked
package io.parley.cli.site;

import org.jspecify.annotations.NullMarked;
