/** Finds out what an erasure takes from views and statements, and what it leaves there. */
@NullMarked
package io.parley.app.erasure.service;

import org.jspecify.annotations.NullMarked;
