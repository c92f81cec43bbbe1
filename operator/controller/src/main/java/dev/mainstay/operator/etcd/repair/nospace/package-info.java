/** The steps that end the alarm NOSPACE, for people and for the operator's cure. Pure. */
@NullMarked
package dev.mainstay.operator.etcd.repair.nospace;

import org.jspecify.annotations.NullMarked;
