using System.Runtime.CompilerServices;

// The parts of the transfer protocol are tested one by one.
[assembly: InternalsVisibleTo("FlameEdge.Tests")]
[assembly: InternalsVisibleTo("FlameEdge.Mqtt")]
[assembly: InternalsVisibleTo("FlameEdge.Mqtt.Tests")]

// These assemblies use the same rules to open the files that jobs and remote configuration name.
[assembly: InternalsVisibleTo("FlameEdge.Onnx")]
[assembly: InternalsVisibleTo("FlameEdge.Onnx.Tests")]
[assembly: InternalsVisibleTo("FlameEdge.Sdk")]
[assembly: InternalsVisibleTo("flame-edge-agent")]

// docs/reference is made of the messages and settings in the code.
[assembly: InternalsVisibleTo("FlameEdge.Reference.Tests")]
