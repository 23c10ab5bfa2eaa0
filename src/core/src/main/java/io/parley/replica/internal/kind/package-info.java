/**
 * Lets other packages handle cells without seeing their classes: the traits of each kind ({@link
 * io.parley.replica.internal.kind.KindTraits}), named definitions ({@link
 * io.parley.replica.internal.kind.DefinitionKind}), and the records that features keep ({@link
 * io.parley.replica.internal.kind.RecordKind}).
 */
@NullMarked
package io.parley.replica.internal.kind;

import org.jspecify.annotations.NullMarked;
