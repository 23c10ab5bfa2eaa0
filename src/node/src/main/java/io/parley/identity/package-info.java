/**
 * A node's identity and trust on the member port. Certificates come from the cluster's secret or
 * from files.
 */
@NullMarked
package io.parley.identity;

import org.jspecify.annotations.NullMarked;
