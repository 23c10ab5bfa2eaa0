/** CloudEvents 1.0: the JSON format, the HTTP binding, and the mapping to entries. */
@NullMarked
package io.parley.api.cloudevents;

import org.jspecify.annotations.NullMarked;
