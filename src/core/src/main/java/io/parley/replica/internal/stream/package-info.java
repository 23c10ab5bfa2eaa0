/**
 * What streams and their entries mean to readers: patterns of names ({@link
 * io.parley.replica.internal.stream.Patterns}), reserved streams ({@link
 * io.parley.replica.internal.stream.StatementStreams}), and entries that correct others ({@link
 * io.parley.replica.internal.stream.Corrections}).
 */
@NullMarked
package io.parley.replica.internal.stream;

import org.jspecify.annotations.NullMarked;
