<!--
  Methods of libraries that the native agent never calls, although the compiler cannot see that. They throw instead.
  Each type that they would bring has a table that is always resident. Programs of users keep these methods.
-->
<linker>
  <!-- ToString of an ONNX message or of its lists brings all of protobuf's reflection. Our errors print only names and numbers. -->
  <assembly fullname="Google.Protobuf">
    <type fullname="Google.Protobuf.JsonFormatter">
      <method signature="System.String ToDiagnosticString(Google.Protobuf.IMessage)" body="remove" />
    </type>
    <type fullname="Google.Protobuf.Collections.RepeatedField`1">
      <method signature="System.String ToString()" body="remove" />
    </type>
  </assembly>
  <!-- The second engine for regular expressions, which only RegexOptions.NonBacktracking chooses. -->
  <assembly fullname="System.Text.RegularExpressions">
    <type fullname="System.Text.RegularExpressions.Symbolic.SymbolicRegexRunnerFactory">
      <method body="remove"
              signature="System.Void .ctor(System.Text.RegularExpressions.RegexTree,System.Text.RegularExpressions.RegexOptions,System.TimeSpan)" />
    </type>
  </assembly>
</linker>
