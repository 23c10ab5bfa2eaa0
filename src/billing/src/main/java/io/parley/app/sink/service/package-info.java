/** Runs the sinks at a node, each as the member of a consumer group. */
@NullMarked
package io.parley.app.sink.service;

import org.jspecify.annotations.NullMarked;
