/** Runs both ends of a link at a node. */
@NullMarked
package io.parley.app.site.service;

import org.jspecify.annotations.NullMarked;
