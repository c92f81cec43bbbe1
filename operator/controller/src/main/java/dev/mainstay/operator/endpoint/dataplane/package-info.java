/**
 * Makes the Kubernetes objects and configuration files of the data plane from plans. Pure: nothing
 * here calls the API.
 */
@NullMarked
package dev.mainstay.operator.endpoint.dataplane;

import org.jspecify.annotations.NullMarked;
