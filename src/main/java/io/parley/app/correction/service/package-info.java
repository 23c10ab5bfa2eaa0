/** Finds an event and its corrections, and voids or replaces it. */
@NullMarked
package io.parley.app.correction.service;

import org.jspecify.annotations.NullMarked;
