/** Reports the state of an endpoint in its status, on the pages and as metrics. */
@NullMarked
package dev.mainstay.operator.endpoint.report;

import org.jspecify.annotations.NullMarked;
