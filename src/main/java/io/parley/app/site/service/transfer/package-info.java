/** Connects both ends of a link to the node's writer and services. */
@NullMarked
package io.parley.app.site.service.transfer;

import org.jspecify.annotations.NullMarked;
