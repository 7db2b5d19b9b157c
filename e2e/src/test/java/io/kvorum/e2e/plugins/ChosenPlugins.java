package io.kvorum.e2e.plugins;

import io.kvorum.e2e.fixtures.EngineSuites;
import io.kvorum.e2e.fixtures.Variant;

/** What {@code -Pparts} runs, with the plug-ins that the command line chooses. */
@Variant({})
final class ChosenPlugins extends EngineSuites {}
