/** What an EtcdTopology reports: status, conditions, metrics and the operator's own page. */
@NullMarked
package dev.mainstay.operator.etcd.report;

import org.jspecify.annotations.NullMarked;
