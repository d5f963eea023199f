using System.Runtime.CompilerServices;

// docs/reference is generated from the commands and settings in the code.
[assembly: InternalsVisibleTo("FlameEdge.Reference.Tests")]
