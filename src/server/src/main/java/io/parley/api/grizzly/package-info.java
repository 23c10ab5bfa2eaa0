/**
 * Limits on connections that Grizzly, Payara's HTTP server, has no setting for. Other servers never
 * load the classes that use Grizzly's types.
 */
@NullMarked
package io.parley.api.grizzly;

import org.jspecify.annotations.NullMarked;
