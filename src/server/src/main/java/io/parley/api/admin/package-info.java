/** The routes for administration and monitoring, and the health checks. */
@NullMarked
package io.parley.api.admin;

import org.jspecify.annotations.NullMarked;
