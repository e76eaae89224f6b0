/// The APIs that the controller answers. Start with [ControllerApis].
package dev.vitrine.broker.api.controller;
