/** Decides where the Service {@code default/kubernetes} leads. Pure: no client, clock or log. */
@NullMarked
package dev.mainstay.operator.endpoint.service;

import org.jspecify.annotations.NullMarked;
