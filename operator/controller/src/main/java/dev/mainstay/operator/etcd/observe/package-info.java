/**
 * Asks every etcd member every two seconds. This does not depend on the API server or on the leader
 * election.
 */
@NullMarked
package dev.mainstay.operator.etcd.observe;

import org.jspecify.annotations.NullMarked;
