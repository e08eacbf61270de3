package org.systole.core.request;

/**
 * A part of a refusal that a form can show beside its field.
 *
 * @param object the id of the resource, constraint, alert or user; empty for a cluster option or a default
 * @param parameter the parameter, option or attribute; empty if it is not known
 */
public record InvalidValue(String object, String parameter, String message) {}
