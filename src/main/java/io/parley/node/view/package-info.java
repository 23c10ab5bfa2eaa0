/** Keeps the views of a node up to date, and answers their queries. */
@NullMarked
package io.parley.node.view;

import org.jspecify.annotations.NullMarked;
