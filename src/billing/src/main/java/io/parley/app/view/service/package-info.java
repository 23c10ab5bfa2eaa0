/** Keeps the views of a node up to date, and answers their queries. */
@NullMarked
package io.parley.app.view.service;

import org.jspecify.annotations.NullMarked;
